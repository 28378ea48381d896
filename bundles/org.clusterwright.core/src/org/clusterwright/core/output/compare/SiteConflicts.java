package org.clusterwright.core.output.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.output.compare.SiteClaims.Claim;
import org.clusterwright.core.output.compare.SiteClaims.Kind;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;

/** Designs of clusters that share a site, checked against each other: what one has the other cannot have. */
public final class SiteConflicts {
	private record Member(String name, EffectiveCluster cluster, SiteClaims claims, Lines lines) {
		Place place(EObject element, EStructuralFeature feature) {
			return Stream.concat(Regions.of(element, feature).stream(), Regions.of(element).stream()).findFirst().map(r -> lines.place(r.offset(), r.length())).orElse(Place.START);
		}
	}

	private record Clash(Claim one, Claim other) {
		/** What two nodes have both is told at once. */
		List<Object> parties() {
			return List.of(party(one), party(other));
		}

		private static Object party(Claim claim) {
			return claim.kind() == Kind.FENCED || claim.node().isEmpty() ? claim.element() : claim.node().get();
		}
	}

	private final List<Member> members = new ArrayList<>();
	private final Map<String, List<Finding>> findings = new LinkedHashMap<>();

	private SiteConflicts(Map<String, ParsedDesign> designs) {
		designs.forEach((name, design) -> {
			findings.put(name, new ArrayList<>());
			if (design.isWhole()) {
				EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
				members.add(new Member(name, cluster, new SiteClaims(cluster), new Lines(design.text())));
			}
		});
	}

	/**
	 * What two designs claim both, by the names that the designs are given with, which also stand in the messages. Each clash is told in both designs, with the other's
	 * place. Designs that could not be read whole are left out.
	 */
	public static Map<String, List<Finding>> clashes(Map<String, ParsedDesign> designs) {
		SiteConflicts site = new SiteConflicts(designs);
		for (int i = 0; i < site.members.size(); i++) {
			for (int j = 0; j < i; j++) {
				site.compare(site.members.get(j), site.members.get(i));
			}
		}
		return site.findings;
	}

	private void compare(Member one, Member other) {
		List<EffectiveNode> shared = new ArrayList<>();
		for (EffectiveNode node : one.cluster().nodes()) {
			for (EffectiveNode twin : other.cluster().nodes()) {
				if (node.hostName().value().equalsIgnoreCase(twin.hostName().value())) {
					shared.add(node);
					shared.add(twin);
				}
			}
		}
		boolean sameName = Objects.equals(one.cluster().name().value(), other.cluster().name().value());
		if (sameName) {
			both(Code.SITE_CLUSTER_NAME, one, one.cluster().design(), Literals.NAMED__NAME, other, other.cluster().design(), Literals.NAMED__NAME, one.cluster().name().value());
		} else {
			multicast(one, other);
		}
		for (int i = 0; i < shared.size() && !sameName; i += 2) {
			both(Code.SITE_HOST, one, shared.get(i).design(), Literals.NAMED__NAME, other, shared.get(i + 1).design(), Literals.NAMED__NAME, shared.get(i).hostName().value());
		}
		// Two versions of one cluster have everything in common; that is said by its name.
		if (sameName && !shared.isEmpty()) {
			return;
		}
		Map<List<Object>, List<Clash>> clashes = new LinkedHashMap<>();
		for (Claim claim : one.claims().all()) {
			for (Claim rival : other.claims().of(claim.key())) {
				if (claim.excludes(rival) && claim.node().filter(shared::contains).isEmpty()) {
					Clash clash = new Clash(claim, rival);
					clashes.computeIfAbsent(clash.parties(), k -> new ArrayList<>()).add(clash);
				}
			}
		}
		clashes.values().forEach(same -> taken(one, other, same));
	}

	/** Two names may well give one cluster id, from which the address is made. */
	private void multicast(Member one, Member other) {
		Optional<String> address = one.cluster().quorum().multicast().map(a -> a.value().toString());
		boolean same = address.isPresent() && address.equals(other.cluster().quorum().multicast().map(a -> a.value().toString()))
				&& one.cluster().quorum().port().value().equals(other.cluster().quorum().port().value());
		if (same) {
			both(Code.SITE_MULTICAST, one, one.cluster().design(), Literals.NAMED__NAME, other, other.cluster().design(), Literals.NAMED__NAME, address.get(),
					String.valueOf(one.cluster().quorum().port().value()));
		}
	}

	private void taken(Member one, Member other, List<Clash> same) {
		Claim claim = summary(same.stream().map(Clash::one).toList());
		Claim rival = summary(same.stream().map(Clash::other).toList());
		String what = String.join(", ", same.stream().map(c -> c.one().key()).distinct().toList());
		boolean hits = claim.kind() == Kind.FENCED ^ rival.kind() == Kind.FENCED;
		String first = rival.kind() == Kind.FENCED ? rival.owner() : claim.owner();
		String second = rival.kind() == Kind.FENCED ? claim.owner() : rival.owner();
		both(hits ? Code.SITE_FENCE : Code.SITE_TAKEN, one, claim.element(), claim.feature(), other, rival.element(), rival.feature(), what, first, second);
	}

	/** Several claims of a node stand at its name. */
	private static Claim summary(List<Claim> claims) {
		Claim first = claims.get(0);
		return claims.stream().map(Claim::element).distinct().count() == 1 ? first
				: new Claim(first.kind(), first.key(), first.node().get().name().value(), first.node(), first.node().get().design(), Literals.NAMED__NAME);
	}

	private void both(Code code, Member one, EObject element, EStructuralFeature feature, Member other, EObject twin, EStructuralFeature twins, String... what) {
		add(code, one, element, feature, Stream.concat(Stream.of(what), Stream.of(where(other, other.place(twin, twins)))).toArray(String[]::new));
		add(code, other, twin, twins, Stream.concat(Stream.of(what), Stream.of(where(one, one.place(element, feature)))).toArray(String[]::new));
	}

	private static String where(Member member, Place place) {
		return member.name() + ":" + place.line();
	}

	private void add(Code code, Member member, EObject element, EStructuralFeature feature, String... args) {
		findings.get(member.name()).add(new Finding(code, code.severity(), member.place(element, feature), List.of(args)));
	}
}
