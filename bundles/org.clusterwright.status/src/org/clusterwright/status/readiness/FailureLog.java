package org.clusterwright.status.readiness;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.status.logs.ErrorLines;

/**
 * What a node has logged about a resource's last failure.
 *
 * @param own     the lines of its agent or unit
 * @param manager systemd's lines about that unit, which tell little if the program has spoken
 */
public record FailureLog(List<String> own, List<String> manager) {
	Optional<String> error() {
		List<String> lines = ErrorLines.of(own);
		if (lines.isEmpty()) {
			// A program that gives up without any word of trouble usually says why at its end.
			lines = Stream.concat(own.reversed().stream().limit(manager.isEmpty() ? 0 : 1), manager.stream().limit(1))
					.toList();
		}
		return lines.isEmpty() ? Optional.empty() : Optional.of(String.join(" / ", lines));
	}
}
