package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.clusterwright.apply.support.SupportMask;
import org.junit.jupiter.api.Test;

/** Every password here has Zq in each of its words. */
class SecretMaskTest {
	@Test
	void inFilesByName() {
		for (String text : List.of("fence-device a { login x  passwd Zq }", "password \"Zq \\\" Zq\"",
				"password\n  \"Zq\"", "option \"snmp_priv_passwd\" Zq", "net { shared-secret \"Zq Zq\"; }",
				"shared-secret Zq;", "<fencedevice passwd='Zq Zq'/>",
				"<nvpair value=\"Zq>Zq\"\n id=\"a\" name=\"password\"/>",
				"<nvpair name='client_secret' value='Zq'/>", "<nvpair name=\"options\" value=\"user=a,password=Zq\"/>",
				"<nvpair name=\"options\" value=\"password=Zq\"/>", "psk=Zq Zq", "raw /a \"passwd=\\\"Zq Zq\\\"\"",
				"# the password is Zq", "url https://a:Zq@host/", "password \"Zq", "secret \"Zq\";", "secret = Zq",
				"-----BEGIN PRIVATE KEY-----\nZq\n-----END PRIVATE KEY-----", "- \tshared-secret \"Zq\";")) {
			String masked = new SupportMask().file(text);
			assertFalse(masked.contains("Zq"), masked);
		}
	}

	@Test
	void inLogsByName() {
		for (String line : List.of("info: ++ <nvpair id=\"a\" name=\"passwd\" value=\"Zq Zq\"/>",
				"info: ++ <nvpair id=\"a\" name=\"passwd\" value=\"Zq Zq", "CRM_meta_timeout=\"1\" password=\"Zq Zq",
				"+  /cib/configuration/resources/primitive[@id='a']/instance_attributes[@id='b']"
						+ "/nvpair[@id='c']:  @value=Zq Zq",
				"Executing: /usr/bin/ipmitool -H a -P Zq chassis power status",
				"drbdsetup new-peer --shared-secret=Zq")) {
			String masked = new SupportMask().text(line);
			assertFalse(masked.contains("Zq"), masked);
		}
	}

	@Test
	void anywhereByValue() {
		SupportMask mask = new SupportMask();
		mask.learn("<nvpair name=\"pin\" value=\"@SECRET(pin)@\"/>");
		mask.learn("<nvpair name=\"passwd\" value=\"Zq&amp;longer.Zq\"/> <nvpair name=\"pin\" value=\"Zq12\"/>");
		assertEquals("sent ***** and *****, then ***** or *****",
				mask.text("sent Zq&longer.Zq and Zq&amp;longer.Zq, then Zq12 or Zq&longer"));
		mask.learnLogged("info: +  /cib/configuration/resources/primitive[@id='pdu2']/instance_attributes[@id='a']"
				+ "/nvpair[@id='pdu2-instance_attributes-password']:  @value=Zq-first<x>");
		mask.add("password");
		assertEquals("tried *****, *****=*****", mask.text("tried Zq-first<x>, password=Zq"));
	}

	@Test
	void whatIsNoPasswordStays() {
		String text = """
				fence-device bmc { username admin  password secret bmc-secret  lanplus yes }
				totem { token: 3000 }
				# Change the password before you start.
				<nvpair id="a-password" name="ip" value="10.0.0.1"/>""";
		SupportMask mask = new SupportMask();
		mask.learn(text);
		assertEquals(text.replace("before", "*****"), mask.file(text));
		String line = "Failed password for root before lanplus; operation_key=\"db_stop_0\" token 3000";
		assertEquals(line, mask.text(line));
	}
}
