/**
 * The practice cluster: a design booted on this machine, with real systemd, corosync, Pacemaker and fence agents, and simulated hardware. Start at {@code PracticeCluster}.
 * <p>
 * Java plans and checks: {@code PracticePlan} has the nodes' files, {@code Cabling} and {@code Devices} what is plugged where. The rest runs as scripts, in three rings:
 * <ul>
 * <li>{@code host/} runs with the user's rights and never sees a value of the design. It sets up cgroups and a user namespace, and removes them.
 * <li>{@code room/} runs in that namespace, with subordinate ids and the image as its root. It is the server room: switches, BMCs, PDUs and the power of the nodes.
 * <li>{@code node/} runs on a node, which has a user namespace of its own inside the room's. Only here are the design's files unpacked.
 * </ul>
 * The room outlives the program that started it, so everything that can change is kept there and asked for through {@code Room}.
 */
package org.clusterwright.practice;
