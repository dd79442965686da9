/** Drift of hosts, mesh, cluster and releases: the cases that share a round with few others, or with none. */
import { batchedCases, needsCeph, tamperingTests } from "./support/tampering-tests";
import { tamperings } from "./support/tamperings";

tamperingTests(tamperings.filter((one) => !needsCeph(one) && !batchedCases.includes(one)));
