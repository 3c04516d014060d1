declare const brand: unique symbol;

/** A `T` that only its constructor function can produce, so that two quantities of the same type cannot be confused. */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };
