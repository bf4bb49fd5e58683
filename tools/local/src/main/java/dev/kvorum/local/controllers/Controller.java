package dev.kvorum.local.controllers;

/**
 * A simplified Kubernetes controller for the local development cluster, such as the one that creates the pods of
 * StatefulSets. Each call of {@code reconcile} looks at all objects of its kind and moves them one step towards their
 * desired state. Only the thread of {@link ControlLoop} calls it.
 */
interface Controller {

    void reconcile();
}
