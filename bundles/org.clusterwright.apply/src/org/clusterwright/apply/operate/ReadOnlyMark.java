package org.clusterwright.apply.operate;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.remote.local.LocalMachine;
import org.clusterwright.status.live.Place;

/**
 * The user's mark on a cluster that Clusterwright must not change. It goes by the cluster's name, so it holds for
 * every copy of the design and for saved plans, in the desktop and on the command line.
 */
public final class ReadOnlyMark {
	private final String cluster;
	private final Place place;
	private final Path file;

	public ReadOnlyMark(Map<String, String> environment, String cluster, Place place) {
		this.cluster = cluster;
		this.place = place;
		file = LocalMachine.current().settings(environment)
				.resolve("read-only").resolve(URLEncoder.encode(cluster, StandardCharsets.UTF_8) + "."
						+ place.name().toLowerCase(Locale.ROOT));
	}

	Place place() {
		return place;
	}

	public boolean isSet() {
		return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
	}

	public void set(boolean isOn) throws IOException {
		if (isOn) {
			Files.createDirectories(file.getParent());
			Files.writeString(file, "While this file exists, Clusterwright does not change the cluster.\n");
		} else {
			Files.deleteIfExists(file);
		}
	}

	/** Why a change is refused, and how to lift that; empty unless the mark is set. */
	public Optional<String> refusal() {
		return Optional.of(place + " " + cluster + " is marked read-only. To lift that, use "
				+ operate("read-only", "off", place == Place.PRACTICE ? AdvisedCommand.PRACTICE : "") + ".")
				.filter(_ -> isSet());
	}

	public void check() throws Refusal {
		Optional<String> refusal = refusal();
		if (refusal.isPresent()) {
			throw new Refusal(RefusalCode.READ_ONLY, refusal.get());
		}
	}
}
