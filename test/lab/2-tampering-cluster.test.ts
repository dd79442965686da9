/** Drift of hosts, mesh, cluster and releases: the cases that fill whole rounds. */
import { batchedCases, tamperingTests } from "./support/tampering-tests";

tamperingTests(batchedCases);
