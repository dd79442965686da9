import { serve } from "#provider/grpc/serve";
import { standInHandlers } from "../stand-in";
import { kubernetesStandIn } from "./provider";

void serve(standInHandlers(kubernetesStandIn()));
