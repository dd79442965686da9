#!/usr/bin/env node
// Installed projects link `node_modules/.bin/croft` to this file.
import { fromBundle } from "./from-bundle";

fromBundle("cli");
