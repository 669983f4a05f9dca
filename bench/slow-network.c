/*
 * A slow network for kernels with or without netem: slow-network DEVICE MICROSECONDS [N].
 * It creates a TUN device, and returns each IPv4 packet after that time, with its two addresses swapped.
 * The swap changes no checksum. With N it keeps the addresses, so that the kernel can forward the packets,
 * and drops every Nth packet, or none if N is 0. The device disappears with this process.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { PACKETS = 1024, MTU = 9000, SOURCE = 12, TARGET = 16, ADDRESS = 4, SECOND = 1000000000 };

static struct packet {
    long long due;
    ssize_t length;
    unsigned char bytes[MTU];
} queue[PACKETS];

static long long now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (long long) time.tv_sec * SECOND + time.tv_nsec;
}

static void swap_addresses(struct packet *packet) {
    unsigned char source[ADDRESS];
    memcpy(source, packet->bytes + SOURCE, ADDRESS);
    memcpy(packet->bytes + SOURCE, packet->bytes + TARGET, ADDRESS);
    memcpy(packet->bytes + TARGET, source, ADDRESS);
}

static void send_back(int device, struct packet *packet) {
    if (write(device, packet->bytes, packet->length) < 0) perror("slow-network");
}

int main(int count, char **arguments) {
    if (count != 3 && count != 4) return 2;
    struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
    strncpy(request.ifr_name, arguments[1], IFNAMSIZ - 1);
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0) {
        perror("slow-network");
        return 1;
    }
    prctl(PR_SET_TIMERSLACK, 1);
    puts("ready");
    fflush(stdout);
    long long delay = atoll(arguments[2]) * 1000;
    unsigned long drop_every = count == 4 ? strtoul(arguments[3], NULL, 10) : 0;
    for (unsigned long first = 0, end = 0, seen = 0;;) {
        while (first < end && queue[first % PACKETS].due <= now()) send_back(device, &queue[first++ % PACKETS]);
        struct packet *next = &queue[end % PACKETS];
        int has_room = end - first < PACKETS;
        if (has_room && (next->length = read(device, next->bytes, MTU)) > 0) {
            if (drop_every > 0 && ++seen % drop_every == 0) continue;
            if (count == 3) swap_addresses(next);
            next->due = now() + delay;
            end += next->bytes[0] >> 4 == 4;
            continue;
        }
        long long wait = first < end ? queue[first % PACKETS].due - now() : SECOND;
        struct pollfd input = {.fd = device, .events = has_room ? POLLIN : 0};
        if (wait > 0) ppoll(&input, 1, &(struct timespec) {wait / SECOND, wait % SECOND}, NULL);
    }
}
