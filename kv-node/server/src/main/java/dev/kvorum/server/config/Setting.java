package dev.kvorum.server.config;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Makes a record component a key of {@code kv-node.yaml} of the same name. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {

    /** The default, as it would be written in the file; empty for none. */
    String byDefault() default "";

    /** Describes the default in words, for a setting whose default is computed at startup and so has no fixed value. */
    String otherwise() default "";

    /** The unit of a number: {@code bytes}, {@code ms}, … */
    String unit() default "";

    long least() default 0;

    long most() default Long.MAX_VALUE;

    /** Whether a running node takes a new value, without a restart. */
    boolean live() default false;
}
