package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.PhysicalVolume;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/**
 * Whether udev makes the paths below /dev/drbd that a design names. The links are those that {@code drbdadm sh-udev}
 * prints for 65-drbd.rules, in drbd-utils 9.22 with its programs for DRBD 8.3 and 8.4.
 */
public class DrbdLinkChecks extends DslChecks {
	private static final String BY_RESOURCE = "/dev/drbd/by-res/";
	private static final Pattern LINK = Pattern.compile("/dev/drbd/(?:by-res/([^/\\s,*]+))?[^\\s,*]*(?<!/)");
	/** Raw text with one of these words may add links, or change them. */
	private static final Pattern CHANGES_LINKS = Pattern
			.compile("(?m)(?:^|[;{}])\\s*+(?:resource|volume|include|udev-always-use-vnr)[\\s;]");
	private static final int MOST_FIXES = 4;

	@Check
	public void linksExist(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (cluster.replication().resources().isEmpty() || !cluster.manages(ManagedPart.STORAGE)) {
			return;
		}
		for (EObject element : Contents.all(cluster, EObject.class)) {
			if (element instanceof TextValue) {
				check(cluster, element, Literals.TEXT_VALUE__TEXT);
			} else if (element instanceof PhysicalVolume) {
				check(cluster, element, Literals.PHYSICAL_VOLUME__DEVICE);
			}
		}
	}

	private void check(EffectiveCluster cluster, EObject element, EAttribute feature) {
		if (!(element.eGet(feature) instanceof String path) || !path.startsWith("/dev/drbd/")) {
			return;
		}
		Matcher link = LINK.matcher(path);
		if (!link.matches() || hasRawLinks(cluster)) {
			return;
		}
		Replication drbd = cluster.replication();
		List<String> byResource = drbd.resources().stream().flatMap(one -> byResource(drbd, one).stream()).toList();
		if (byResource.contains(path) || drbd.resources().stream().anyMatch(one -> byDisk(one).contains(path))) {
			return;
		}
		Optional<ReplicatedResource> meant = drbd.resources().stream()
				.filter(resource -> resource.name().value().equals(link.group(1))).findFirst();
		if (meant.isEmpty() && link.group(1) != null && isStartedByName(cluster, link.group(1))) {
			return;
		}
		List<String> instead = meant.map(resource -> byResource(drbd, resource))
				.orElseGet(() -> Spelling.nearestOrAny(path, byResource, MOST_FIXES));
		report(Code.DRBD_LINK_MISSING, element, feature, Arg.of("name", path),
				instead.isEmpty() ? "the device of a DRBD resource" : String.join(" or ", instead),
				FixArg.of("instead", instead));
	}

	/** A volume's link ends in its number only if the file has volume sections, or udev-always-use-vnr. */
	private static List<String> byResource(Replication drbd, ReplicatedResource resource) {
		String link = BY_RESOURCE + resource.name().value();
		boolean isNumbered = resource.numbersVolumes() || drbd.dialect().volumes()
				&& drbd.globals().stream().anyMatch(option -> option.name().equals("udev-always-use-vnr"));
		return isNumbered ? resource.volumes().stream().map(volume -> link + "/" + volume.number()).toList()
				: List.of(link);
	}

	/** Each host names the link after its own backing disk, so it counts only where all of those agree. */
	private static List<String> byDisk(ReplicatedResource resource) {
		List<String> links = new ArrayList<>();
		for (ReplicaVolume volume : resource.volumes()) {
			List<String> disks = volume.copies().stream().flatMap(copy -> copy.disk().stream()).map(Effective::value)
					.distinct().toList();
			if (disks.size() == 1) {
				links.add(disks.getFirst().replaceFirst("^/dev/", "/dev/drbd/by-disk/"));
			}
		}
		return links;
	}

	private static boolean hasRawLinks(EffectiveCluster cluster) {
		return Contents.all(cluster, Raw.class).stream()
				.filter(raw -> DrbdRaw.isForDrbd(raw) || String.valueOf(raw.getPath()).startsWith("/etc/drbd"))
				.anyMatch(raw -> CHANGES_LINKS.matcher(String.valueOf(raw.getText())).find());
	}

	/** The nodes may have the file of a resource that the design starts, but does not describe. */
	private static boolean isStartedByName(EffectiveCluster cluster, String name) {
		return cluster.stack().agentNeeds(cluster).stream().filter(agent -> agent.has("is", "drbd"))
				.anyMatch(agent -> agent.parameter("drbd_resource").equals(Optional.of(name)));
	}
}
