/** Name of Traefik's objects, and the class of the Ingresses that it serves. */
export const traefik = "croft-web";

/** The prefix of the annotations that configure the routers of an Ingress. */
export const routerAnnotation = "traefik.ingress.kubernetes.io/router";
