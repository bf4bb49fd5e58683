package dev.kvorum.server.keyring;

/** The doors that differ in their TLS. {@code ADMIN} shows a peer key, and {@code RESP} negotiates no protocol. */
public enum DoorKind {
    HTTP,
    RESP,
    ADMIN
}
