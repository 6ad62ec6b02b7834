package example.shop;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Follows the key `config/shop/sale.percent`.
@RestController
@RefreshScope
@ConfigurationProperties("sale")
class Sale {

    private int percent;

    public void setPercent(int percent) {
        this.percent = percent;
    }

    @GetMapping("/sale")
    public String sale() {
        return percent + " % off";
    }
}
