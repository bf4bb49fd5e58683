/**
 * The tables that {@code kubectl get} prints. The API server computes their cells, and kubectl only prints them.
 *
 * <p>Source: the columns of Kubernetes 1.34 for built-in kinds, and {@code additionalPrinterColumns} for custom
 * resources. Allowed imports: json, objects, resources, Jackson.
 */
@NullMarked
package dev.kvorum.local.tables;

import org.jspecify.annotations.NullMarked;
