import { serve } from "#provider/grpc/serve";
import { standInHandlers } from "../stand-in";
import { COMMAND } from "./provider";

void serve(standInHandlers(COMMAND));
