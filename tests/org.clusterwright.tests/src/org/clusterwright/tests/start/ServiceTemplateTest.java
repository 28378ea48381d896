package org.clusterwright.tests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.editing.start.RareQuestions;
import org.clusterwright.core.editing.start.SimilarDesign;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The template for an address and a unit. */
class ServiceTemplateTest {
	private static NewDesign draft(String words) {
		Map<String, String> answers = new HashMap<>(Map.of("template", "service", "pdus", "2"));
		Stream.of(words.split(" ")).map(word -> word.split("=", 2)).forEach(pair -> answers.put(pair[0], pair[1]));
		return new NewDesign(answers);
	}

	private static NewDesignReview review(String words) {
		return NewDesignReview.of(draft(words), Designs.LANGUAGE, () -> false);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			unit=postfix.service nodes=5 local-path=/var/spool/postfix     | type="postfix"
			template=custom storage=none unit=squid                        | type="squid"
			template=qnetd workload=service                                | type="nginx"
			unit=pbx udp-ports=5060 packages=pbx stack=debian13            | 5060
			stack=rhcs3 address=2001:db8::50                               | /etc/init.d/httpd
			address=2001:db8::50 ipv6-gateway=fe80::1 ping=yes             | 102/64,fe80::1
			address=2001:db8::50 ipv6-subnet=2001:db8::/56 stack=ubuntu2404 | 2001:db8::102/56
			address=fd00::50 ipv6-first=fd00::7,fd00::9 stack=debian12     | fd00::9
			address=fd00::50 machines=virtual fencing=sbd net.lan.by=other | value="fd00::50"
			""")
	void answersReachTheFiles(String answers, String expected) {
		NewDesignReview review = review(answers);
		assertEquals(List.of(), review.remarks().stream().filter(remark -> remark.severity() != Severity.INFO)
				.map(NewDesignReview.Remark::withPath).filter(text -> !text.contains("MAC")).toList());
		assertFalse(review.text().matches("(?s).*(drbd|start fs).*"), review.text());
		Plan plan = (Plan) new Planner().plan(Stacks.effective(review.design().root().orElseThrow()), List.of());
		assertTrue(plan.tree("node2").orElseThrow().files().stream()
				.anyMatch(file -> file.content().text().contains(expected)), review.text());
	}

	@ParameterizedTest
	@CsvSource({ "stack=debian12 template=custom, postfix@-",
			"stack=debian12 local-path=/var/spool/postfix, postfix@-",
			"stack=ubuntu2404 template=custom, postfix@-", "stack=debian13 template=custom, postfix",
			"stack=el9 template=custom, postfix" })
	void pacemakerWatchesTheRealPostfix(String answers, String unit) {
		NewDesignReview review = review(answers + " unit=postfix");
		assertEquals(List.of(), review.remarks().stream().filter(remark -> remark.severity() != Severity.INFO)
				.map(NewDesignReview.Remark::withPath).filter(text -> !text.contains("MAC")).toList());
		EffectiveCluster cluster = Stacks.effective(review.design().root().orElseThrow());
		assertTrue(CibTree.view(cluster).resources().stream()
				.anyMatch(resource -> resource.value("type").orElse("").equals(unit)), review.text());
		assertTrue(cluster.packages().stream().anyMatch(needed -> needed.name().equals("postfix")));
		Plan plan = (Plan) new Planner().plan(cluster, List.of());
		assertEquals(List.of(), PackingList.of(cluster, plan).items().stream()
				.filter(item -> item.file().isPresent()).toList());
		assertEquals(List.of("25"), cluster.firewall().listeners(cluster.services().all().getFirst()).stream()
				.flatMap(used -> used.program().tcp().stream()).map(Object::toString).toList());
		assertEquals(List.of(false), cluster.bootServices().of(cluster.nodes().getFirst()).stream()
				.filter(service -> service.name().equals("postfix")).map(service -> service.on().value()).toList());
	}

	@ParameterizedTest
	@ValueSource(strings = { "address=fd00:::5", "address=fd00::101", "ipv6-subnet=fd01::/64",
			"ipv6-subnet=10.0.0.0/8", "ipv6-gateway=10.0.0.1", "ipv6-first=fd01::1", "ipv6-first=fd00::1,fd00::1" })
	void aWrongAnswerIsAnError(String answer) {
		assertTrue(review("address=fd00::50 " + answer).hasErrors());
	}

	@ParameterizedTest
	@CsvSource({ "nginx, unit address service", "shop, unit address service tcp-ports udp-ports packages" })
	void onlyAnUnknownUnitShowsPortsAndPackages(String unit, String shown) {
		NewDesign draft = draft("unit=" + unit);
		List<Question> rare = RareQuestions.of(draft, List.of());
		assertEquals(List.of(shown.split(" ")), draft.questions().stream()
				.filter(each -> each.topic() == Question.Topic.WORKLOAD && !rare.contains(each)).map(Question::id)
				.toList());
	}

	@Test
	void aSimilarDesignHasNoStorageEither() {
		assertEquals("service", SimilarDesign.answers(review("nodes=2").design()).orElseThrow().get("template"));
	}
}
