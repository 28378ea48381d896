/**
 * Logs of nodes, from files, folders, archives and running hosts, merged by time.
 * <ul>
 * <li>{@code MergedLogs} and {@code LiveLogs} are streams that hold one block of each log in memory: the first lines are available immediately, and size does not matter. The command line prints them.
 * <li>{@code LogIndex} is a list for random access: columns in memory ({@code LineBlock}), text in files ({@code LogText}). {@code LogLines} is a snapshot of it, {@code LogView} a filtered view.
 * <li>{@code EventWatch} finds cluster events in the lines, {@code LogStories} combines those of all hosts: which node was lost, how long fencing took, what started where. {@code LogTimeline} has both for an index.
 * </ul>
 * Lines of one log keep their order, since clocks can be set back. {@code events.txt} defines the cluster events: the daemons' messages, what they mean and what to check; {@code LogsTest} tests each message. The severity of a line
 * is guessed with {@code severity.txt} if the log does not have it. All log text passes through {@code VisibleText}: a line is never treated as markup, an escape sequence or a path.
 */
package org.clusterwright.status.logs;
