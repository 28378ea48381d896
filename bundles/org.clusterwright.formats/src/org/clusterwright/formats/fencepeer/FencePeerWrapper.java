package org.clusterwright.formats.fencepeer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;

/** A script that lets the fence-peer handler of drbd-utils before 9.28 work with Pacemaker 2.1.7 and later. */
public final class FencePeerWrapper implements NativeFormat {
	// Only the query with -t is changed: DRBD 9's handler computes a patch for the CIB from the plain one.
	private static final String SCRIPT = """
			#!/bin/bash
			# Runs DRBD's fence-peer handler. Since Pacemaker 2.1.7, in_ccm and crmd of a node_state are timestamps,
			# or 0. The handler of drbd-utils before 9.28 expects words there. Without them it recognizes neither a
			# fenced nor a living peer, and I/O stays frozen until its timeout of 90 seconds.

			# The handler reads the node states with "cibadmin -Q -t SECONDS". Other calls pass unchanged.
			# shellcheck disable=SC2317
			cibadmin() {
				if [ "${1-} ${2-}" != "-Q -t" ]; then
					command cibadmin "$@"
					return
				fi
				command cibadmin "$@" | sed -E '/<node_state /{
					s/ in_ccm="0"/ in_ccm="false"/
					s/ in_ccm="[0-9]+"/ in_ccm="true"/
					s/ crmd="0"/ crmd="offline"/
					s/ crmd="[0-9]+"/ crmd="online"/
				}'
				return "${PIPESTATUS[0]}"
			}
			export -f cibadmin

			exec %s "$@"
			""";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Replication replication = cluster.replication();
		Optional<Drbd> drbd = replication.design();
		Optional<String> path = replication.dialect().fencePeerWrapper();
		if (drbd.isEmpty() || path.isEmpty() || commands(cluster).noneMatch(text -> text.contains(path.get()))) {
			return List.of();
		}
		TracedWriter out = new TracedWriter();
		out.put(new Origin.Default(drbd.get(), "drbd-utils before 9.28 cannot read Pacemaker's node states"),
				SCRIPT.formatted(replication.dialect().packagedFencePeer().orElseThrow()));
		return List.of(new NativeFile.Whole(new NativePath(path.get()), 0755, NativeSyntax.SHELL, out.finish(),
				Optional.empty()));
	}

	/** Every text that can name the wrapper: with options of its own, for one resource only, or as raw text. */
	private static Stream<String> commands(EffectiveCluster cluster) {
		Replication replication = cluster.replication();
		Stream<String> handlers = Stream
				.concat(Stream.of(replication.common()),
						replication.resources().stream().map(ReplicatedResource::options))
				.flatMap(options -> options.in("handlers").stream()).map(handler -> handler.text().value());
		Stream.Builder<String> raw = Stream.builder();
		Contents.all(cluster, Raw.class).forEach(text -> {
			if (text.getText() != null && DrbdRaw.isForDrbd(text)) {
				raw.add(text.getText());
			}
		});
		return Stream.concat(handlers, raw.build());
	}
}
