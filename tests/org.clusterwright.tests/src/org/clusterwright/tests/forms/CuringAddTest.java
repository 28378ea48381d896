package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

import org.clusterwright.core.editing.forms.CuringAdd;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The additions that Ctrl+1 offers in a form. */
class CuringAddTest {
	private static final String DESIGN = """
			cluster web {
			    stack debian13
			    network lan 192.168.10.0/24 on nic eno1 cluster
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  lanplus yes }
			    node node1 { nic eno1  bmc 192.168.10.101  method bmc { call bmc delay 5s } }
			    node node2 { nic eno1  bmc 192.168.10.102  method bmc { call bmc } }
			    disk sdb size 1TB label gpt { stable-name data  partition 1 rest }
			    drbd { resource spare on sdb1 }
			    service site { }
			}
			""";

	@ParameterizedTest
	@CsvSource({"FENCED_BY_BMC_ALONE, PDU", "DRBD_UNUSED, Volume Group", "EMPTY_SERVICE, Resource"})
	void aProblemHasTheAddThatEndsIt(Code code, String title) {
		ParsedDesign design = Designs.LANGUAGE.validate(DESIGN);
		Finding problem = design.findings().stream().filter(one -> one.code() == code).findFirst().orElseThrow();
		List<CuringAdd> cures = CuringAdd.of(problem,
				Regions.elementAt(design, problem.place().offset()).orElseThrow());
		assertEquals(title, cures.getFirst().edit().title());
		assertEquals(cures.size(), cures.stream().map(cure -> cure.edit().id()).distinct().count());
	}
}
