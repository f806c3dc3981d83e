#include "actors/http/webhooks/account_source.hpp"

#include "actors/basics/log.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/http/webhooks/verdicts.hpp"

#include <utility>

namespace jindou::actors::webhooks {

void account_source::step(bool stopping) {
  auto now = services_.steady_ms();
  if (stopping || asking_ || now < next_ms_ || !pace_.may_send(now))
    return;
  auto done = [this](const response& x) {
    asking_ = false;
    first_attempt_done_ = true;
    if (!take(x))
      return pace_.fail(services_.steady_ms());
    pace_.accept();
    next_ms_ = services_.steady_ms()
               + whole_ms(services_.config->datasource.refresh_interval);
  };
  services_.post(hook::data_source, R"({"cmd":"getSystemUIDs","data":{}})",
                 done);
  asking_ = true;
}

bool account_source::take(const response& x) {
  if (!x.taken())
    return false;
  auto text = json_of_body(x.body);
  http::json_fields body{text};
  auto uids = body.as_names();
  if (!body.good()) {
    if (!std::exchange(warned_, true))
      log().warn("[datasource-wrong] the response to getSystemUIDs is not a "
                 "JSON array of uids. The previous system accounts are still "
                 "in use. Check the service at datasource.addr.");
    return false;
  }
  warned_ = false;
  accounts_->change(true, uids, {});
  return true;
}

} // namespace jindou::actors::webhooks
