/**
 * Replaces Kubernetes' own controllers, as far as a Kvorum cluster needs them: StatefulSets, volume claims, endpoints,
 * disruption budgets, nodes, the scheduler, garbage collection.
 *
 * <p>Each controller compares all objects of its kind with their desired state and takes one step. One thread runs the
 * controllers in turn until nothing changes. Invariant: a controller that finds everything as desired writes nothing.
 * Allowed imports: json, resources, store, objects, Jackson, the Fabric8 model.
 */
@NullMarked
package dev.kvorum.local.controllers;

import org.jspecify.annotations.NullMarked;
