// The program of SlowLinks. It binds a free netfilter queue, prints its number, and delays its packets in their order.
// Each line of input is a new delay in microseconds. Once it applies, the program prints the bytes of all packets so
// far. It ends with its input.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nfnetlink_queue.h>
#include <linux/netlink.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

// The kernel drops the packets beyond MAX_PACKETS, as a full router would.
enum { MAX_PACKETS = 1 << 15, FIRST_QUEUE = 7600, QUEUES = 100 };

struct message {
    struct nlmsghdr header;
    struct nfgenmsg queue;
    char attributes[1024];
};

static int kernel, queue;

// The kernel numbers a queue's packets from 1. Those after `released`, up to `arrived`, are waiting.
static uint32_t released, arrived;
static long arrival_us[MAX_PACKETS], bytes;

static long now_us(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static struct message request(int type, int flags) {
    return (struct message) {
        .header = {NLMSG_LENGTH(sizeof(struct nfgenmsg)), NFNL_SUBSYS_QUEUE << 8 | type, NLM_F_REQUEST | flags},
        .queue = {.res_id = htons(queue)}};
}

static void add(struct message *message, int type, const void *value, size_t size) {
    char *end = (char *) message + message->header.nlmsg_len;
    memcpy(end, &(struct nlattr) {NLA_HDRLEN + size, type}, NLA_HDRLEN);
    memcpy(end + NLA_HDRLEN, value, size);
    message->header.nlmsg_len += NLA_ALIGN(NLA_HDRLEN + size);
}

static int bind_queue(void) {
    struct nfqnl_msg_config_cmd command = {.command = NFQNL_CFG_CMD_BIND};
    // The kernel tells the length of a packet only if it copies a part of it.
    struct nfqnl_msg_config_params first_byte = {htonl(1), NFQNL_COPY_PACKET};
    uint32_t length = htonl(MAX_PACKETS), unsegmented = htonl(NFQA_CFG_F_GSO);
    struct message message = request(NFQNL_MSG_CONFIG, NLM_F_ACK);
    add(&message, NFQA_CFG_CMD, &command, sizeof command);
    add(&message, NFQA_CFG_PARAMS, &first_byte, sizeof first_byte);
    add(&message, NFQA_CFG_QUEUE_MAXLEN, &length, sizeof length);
    add(&message, NFQA_CFG_MASK, &unsegmented, sizeof unsegmented);
    add(&message, NFQA_CFG_FLAGS, &unsegmented, sizeof unsegmented);
    struct { struct nlmsghdr header; struct nlmsgerr result; } reply;
    return send(kernel, &message, message.header.nlmsg_len, 0) > 0
        && recv(kernel, &reply, sizeof reply, 0) > 0
        && reply.result.error == 0;
}

static uint32_t packet_length(const struct message *message) {
    const char *end = (const char *) message + message->header.nlmsg_len;
    struct { struct nlattr header; uint32_t value; } attribute;
    const char *at = message->attributes;
    for (; at + sizeof attribute <= end; at += NLA_ALIGN(attribute.header.nla_len)) {
        memcpy(&attribute, at, sizeof attribute);
        if (attribute.header.nla_type == NFQA_CAP_LEN) {
            return ntohl(attribute.value);
        }
    }
    return 0;
}

static void note_arrivals(void) {
    struct message message;
    while (recv(kernel, &message, sizeof message, MSG_DONTWAIT) > 0) {
        if (message.header.nlmsg_type == (NFNL_SUBSYS_QUEUE << 8 | NFQNL_MSG_PACKET)) {
            struct nfqnl_msg_packet_hdr first_attribute;
            memcpy(&first_attribute, message.attributes + NLA_HDRLEN, sizeof first_attribute);
            bytes += packet_length(&message);
            while (arrived != ntohl(first_attribute.packet_id)) {
                arrival_us[++arrived % MAX_PACKETS] = now_us();
            }
        }
    }
}

static long until_next_us(long delay_us) {
    return released == arrived ? 1000000 : delay_us - (now_us() - arrival_us[(released + 1) % MAX_PACKETS]);
}

static void release_due(long delay_us) {
    uint32_t before = released;
    while (until_next_us(delay_us) <= 0) {
        released++;
    }
    if (released != before) {
        struct nfqnl_msg_verdict_hdr verdict = {htonl(NF_ACCEPT), htonl(released)};
        struct message message = request(NFQNL_MSG_VERDICT_BATCH, 0);
        add(&message, NFQA_VERDICT_HDR, &verdict, sizeof verdict);
        send(kernel, &message, message.header.nlmsg_len, 0);
    }
}

int main(void) {
    // Where this is refused, packets also wait for a free core.
    sched_setscheduler(0, SCHED_FIFO, &(struct sched_param) {1});
    kernel = socket(AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER);
    setsockopt(kernel, SOL_SOCKET, SO_RCVBUFFORCE, &(int) {MAX_PACKETS * 1024}, sizeof(int));
    for (queue = FIRST_QUEUE; !bind_queue(); queue++) {
        if (queue == FIRST_QUEUE + QUEUES) {
            errx(1, "cannot bind a netfilter queue");
        }
    }
    dprintf(1, "%d\n", queue);
    for (long delay_us = 0;;) {
        long wait_us = until_next_us(delay_us);
        struct timespec timeout = {wait_us / 1000000, wait_us % 1000000 * 1000};
        struct pollfd inputs[] = {{0, POLLIN}, {kernel, POLLIN}};
        ppoll(inputs, 2, wait_us > 0 ? &timeout : &(struct timespec) {0}, nullptr);
        note_arrivals();
        if (inputs[0].revents) {
            if (scanf("%ld", &delay_us) != 1) {
                release_due(0);
                return 0;
            }
            dprintf(1, "%ld\n", bytes);
        }
        release_due(delay_us);
    }
}
