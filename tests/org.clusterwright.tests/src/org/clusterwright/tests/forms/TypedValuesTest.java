package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.core.editing.session.TypedValues.Spot;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TypedValuesTest {
	private static final String TEXT = """
			cluster c version 1 {
			    node a {
			        nic eth0 mac 00:00:5E:00:53:10
			        nic eth1 mac 00:00:5E:00:53:11
			    }
			    node b
			    service s {
			        start script one
			        start script two
			        start script three
			    }
			}
			""";
	private static final Typed VALUE = new Typed("Port:", "77x9", Optional.of("not a number"));

	private final TypedValues values = new TypedValues();

	@BeforeEach
	void begin() {
		values.follow(cluster(TEXT));
	}

	private static Cluster cluster(String text) {
		return Designs.LANGUAGE.validate(text).root().orElseThrow();
	}

	private static Spot nic(Cluster cluster, String node, String nic) {
		Node owner = Statements.all(cluster, Node.class).stream().filter(n -> n.getName().equals(node)).findFirst().orElseThrow();
		return new Spot("network.mtu", ElementPath.of(Statements.all(owner, Nic.class).stream().filter(n -> n.getName().equals(nic)).findFirst().orElseThrow()));
	}

	@Test
	void aValueFollowsItsElementThroughNewNames() {
		values.put(nic(cluster(TEXT), "a", "eth1"), VALUE);
		values.follow(cluster(TEXT.replace("node a", "node first")));
		Cluster last = cluster(TEXT.replace("node a", "node first").replace("eth1", "eth7"));
		values.follow(last);
		assertEquals(Optional.of(VALUE), values.at(nic(last, "first", "eth7")));
		assertEquals(1, values.present().size());
	}

	@Test
	void aValueRestsWhileItsElementIsGone() {
		Spot spot = nic(cluster(TEXT), "a", "eth1");
		values.put(spot, VALUE);
		values.follow(cluster(TEXT.replace("        nic eth1 mac 00:00:5E:00:53:11\n", "")));
		assertTrue(values.present().isEmpty(), "the value of a removed element keeps the editor dirty");
		values.follow(cluster(TEXT));
		assertEquals(Set.of(spot), values.present().keySet());
	}

	@Test
	void withoutNamesTheSameWordsAreTheSameElement() {
		Cluster first = cluster(TEXT);
		Spot two = new Spot("services.ref", ElementPath.of(Statements.all(first, org.clusterwright.model.design.Service.class).get(0).eContents().get(1)));
		values.put(two, VALUE);
		Cluster next = cluster(TEXT.replace("        start script one\n", ""));
		values.follow(next);
		assertEquals(Optional.of(VALUE), values.at(new Spot("services.ref", ElementPath.of(Statements.all(next, org.clusterwright.model.design.Service.class).get(0).eContents().get(0)))));
	}
}
