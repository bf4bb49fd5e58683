/**
 * Compiles and evaluates the validation rules of custom resources ({@code x-kubernetes-validations}), which are written
 * in the expression language CEL.
 *
 * <p>It follows the section "Validation rules" of the Kubernetes documentation, with two differences. A rule with a
 * type error fails only when it is evaluated, and the cost of rules is not limited. A real API server refuses such
 * rules with the CRD, so the KVCluster CRD is also tested against one. Allowed imports: json, schema, Jackson, dev.cel.
 */
@NullMarked
package dev.kvorum.local.cel;

import org.jspecify.annotations.NullMarked;
