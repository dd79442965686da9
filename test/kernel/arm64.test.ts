/**
 * A machine with a Raspberry Pi 4's processor and Debian's own kernel works in the cluster of a
 * site that the test creates and removes. Not proved here: a Raspberry Pi's firmware, boot loader
 * and own kernel; a control plane or an OSD on arm64.
 */
import { workerTests } from "./support/worker";

workerTests("arm64");
