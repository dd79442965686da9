/**
 * The X.509 library has a dependency injection container that asks `Reflect` for the metadata of
 * constructor parameters and refuses to load if `Reflect` has no such function. None of its classes
 * has constructor parameters, so "none" is the correct answer. Import this module before the
 * library.
 */
const reflect = Reflect as typeof Reflect & {
  getMetadata?: () => undefined;
  getOwnMetadata?: () => undefined;
};
reflect.getMetadata ??= () => undefined;
reflect.getOwnMetadata ??= () => undefined;

export {};
