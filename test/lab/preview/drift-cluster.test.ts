/** Drift of hosts, mesh, cluster and releases: all cases that need no Ceph. */
import { needsCeph, tamperingTests } from "../support/tampering-tests";
import { tamperings } from "../support/tamperings";

tamperingTests(tamperings.filter((tampering) => !needsCeph(tampering)));
