#!/usr/bin/env node
// Installed projects link `node_modules/.bin/croft` to this file.
import "../commands/main";
