package io.nemcon.benchmarks.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class RatioChartTest {
    @Test
    void barOfLossMirrorsBarOfEqualGain() throws Exception {
        List<RatioChart.Bar> bars =
                List.of(new RatioChart.Bar("", 2, 1, 4, ""), new RatioChart.Bar("", 0.5, 0.4, 1, ""));
        String svg = new RatioChart("A & <B>", "", List.of(new RatioChart.Group("", "", bars))).svg();

        NodeList rects = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getElementsByTagName("rect");

        assertThat(number(rects, 1, "width")).isPositive().isEqualTo(number(rects, 0, "width"));
        assertThat(number(rects, 1, "x") + number(rects, 1, "width")).isEqualTo(number(rects, 0, "x"));
    }

    private static double number(NodeList rects, int index, String attribute) {
        return Double.parseDouble(((Element) rects.item(index)).getAttribute(attribute));
    }
}
