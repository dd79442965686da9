import "./start";
import { serve } from "#provider/grpc/serve";
import { standInHandlers } from "../stand-in";
import { TLS } from "./provider";

// Ed25519 works in Node 20's Web Crypto, but prints a warning that the engine would show in every
// run.
process.removeAllListeners("warning");

void serve(standInHandlers(TLS));
