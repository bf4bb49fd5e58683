// Preloaded into a node, so that its connections to other nodes come from its own address instead of 127.0.0.1.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <stdlib.h>

int connect(int socket, const struct sockaddr *to, socklen_t length) {
    const char *host = getenv("KVORUM_BIND_HOST");
    if (host && to->sa_family == AF_INET) {
        struct sockaddr_in own = {.sin_family = AF_INET, .sin_addr.s_addr = inet_addr(host)};
        bind(socket, (struct sockaddr *) &own, sizeof own);
    } else if (host && to->sa_family == AF_INET6) {
        struct sockaddr_in6 own = {.sin6_family = AF_INET6};
        own.sin6_addr.s6_addr16[5] = 0xffff;
        own.sin6_addr.s6_addr32[3] = inet_addr(host);
        bind(socket, (struct sockaddr *) &own, sizeof own);
    }
    int (*next)(int, const struct sockaddr *, socklen_t) = dlsym(RTLD_NEXT, "connect");
    return next(socket, to, length);
}
