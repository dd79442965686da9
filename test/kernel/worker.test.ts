/**
 * A virtual machine with Debian's own kernel works in the cluster of a site that the test creates
 * and removes. Not proved here: a control plane or an OSD on this kernel, firmware, a boot loader,
 * and disks that fail.
 */
import { workerTests } from "./support/worker";

workerTests("amd64");
