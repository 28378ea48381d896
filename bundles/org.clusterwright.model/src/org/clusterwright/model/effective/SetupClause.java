package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.text.WordList;

/** The line {@code setup} of a stated resource: what it needs of the nodes. None of it reaches the CIB. */
public final class SetupClause {

	public static final String WORD = "setup";
	/** Whether a failover of a replicated database may lose writes that it has acknowledged. */
	public static final String MAY_LOSE_WRITES = "may-lose-writes";
	/** Paths whose data all nodes share by other means. */
	public static final String SHARED_PATH = "shared-path";
	/** Paths of which each node may have its own. */
	public static final String LOCAL_PATH = "local-path";
	/** A service has parameters of the same names. */
	public static final List<String> KEYS = List.of("clients", "tcp-ports", "udp-ports", "packages", MAY_LOSE_WRITES,
			SHARED_PATH, LOCAL_PATH);
	/** Services and guests take these on every stack. They reach no generated file. */
	public static final List<SettingSpec> PATHS = List.of(
			SettingSpec.of(SHARED_PATH, ValueType.PATH, "Paths whose data all nodes share by means that the design does"
					+ " not show, such as an NFS mount at boot", "Clusterwright").many(),
			SettingSpec.of(LOCAL_PATH, ValueType.PATH, "Paths of which each node may have its own, such as a cache. A"
					+ " failover leaves their data behind", "Clusterwright").many());

	private SetupClause() {
	}

	public static Stream<CibClause> in(Block resource) {
		return Statements.all(resource, CibClause.class).stream().filter(clause -> WORD.equals(clause.getKind()));
	}

	static List<Effective<String>> values(Block resource, String key) {
		return in(resource).flatMap(clause -> clause.getPairs().stream()).filter(pair -> key.equals(pair.getKey()))
				.flatMap(pair -> texts(pair).map(text -> Effective.set(text, pair, Literals.CIB_PAIR__VALUES)))
				.toList();
	}

	private static Stream<String> texts(CibPair pair) {
		return pair.getValues().stream().flatMap(value -> Stream.of(Settings.text(value).split(" *, *")));
	}

	/** What is wrong with a pair. */
	public static Optional<String> mistake(CibPair pair) {
		String key = String.valueOf(pair.getKey());
		if (!KEYS.contains(key)) {
			return Optional.of("'setup' takes " + WordList.of(KEYS));
		}
		ValueType type = switch (key) {
			case "clients" -> ValueType.SUBNET;
			case "packages" -> ValueType.PACKAGE;
			case MAY_LOSE_WRITES -> ValueType.FLAG;
			case SHARED_PATH, LOCAL_PATH -> ValueType.PATH;
			default -> ValueType.PORTS;
		};
		try {
			texts(pair).forEach(type::check);
			return Optional.empty();
		} catch (IllegalArgumentException e) {
			return Optional.of(e.getMessage());
		}
	}
}
