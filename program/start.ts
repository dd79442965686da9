/** Import it before the SDK, since it decides what that loads. */
import { speedUpProgram } from "./sdk-patches";

speedUpProgram();
