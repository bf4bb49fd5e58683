/**
 * Tests the manifests that the Helm chart and the kustomize base render. This covers golden files, invalid values, RBAC
 * roles, network policies and alerts.
 *
 * <p>A test that needs {@code helm}, {@code kubectl} or {@code promtool} is skipped, with the reason, if that program
 * is not installed.
 */
@NullMarked
package dev.kvorum.charts;

import org.jspecify.annotations.NullMarked;
