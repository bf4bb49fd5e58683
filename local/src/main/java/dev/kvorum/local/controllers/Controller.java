package dev.kvorum.local.controllers;

/**
 * A part of the stand-in (our local replacement for Kubernetes) that moves objects of some kind towards their desired
 * state, such as the pods of StatefulSets. {@code reconcile} looks at all these objects and takes the next step. Only
 * the control loop calls it.
 */
interface Controller {

    void reconcile();
}
