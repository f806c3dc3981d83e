#include "actors/http/api/answers.hpp"

#include "actors/http/api/json_text.hpp"
#include "messages/hash.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <chrono>

namespace jindou::actors::http {

namespace {

/// A time of the log as Go writes it.
std::string time_text(std::uint64_t ms) {
  using namespace std::chrono;
  sys_time<milliseconds> at{milliseconds{ms}};
  auto day = floor<days>(at);
  year_month_day date{day};
  hh_mm_ss time{at - day};
  return fmt::format(
    "{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", static_cast<int>(date.year()),
    static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
    time.hours().count(), time.minutes().count(), time.seconds().count(),
    time.subseconds().count());
}

} // namespace

http_answer ok() {
  return {200, R"({"status":200})"};
}

http_answer soft_status(unsigned n) {
  return {200, R"({"status":)" + std::to_string(n) + "}"};
}

http_answer failure(std::string_view text) {
  nlohmann::ordered_json x;
  x["msg"] = text;
  x["status"] = 400;
  return {400, json_text(x)};
}

http_answer failure(errc e) {
  auto res = failure(to_string(e));
  res.why = e;
  return res;
}

http_answer explained(http_answer x, const node_functions& node) {
  if (x.why != errc::unavailable)
    return x;
  auto lacks = node.lacks();
  if (lacks.empty())
    return x;
  return failure(std::string{to_string(x.why)} + ": " + lacks);
}

std::string addresses_json(const route_addresses& here, bool intranet,
                           const std::vector<std::string>* uids) {
  nlohmann::ordered_json x;
  x["tcp_addr"] = intranet ? here.intranet_tcp : here.tcp;
  x["ws_addr"] = intranet ? std::string{} : here.ws;
  x["wss_addr"] = intranet ? std::string{} : here.wss;
  if (uids)
    x["uids"] = *uids;
  return json_text(x);
}

std::string accepted_json(message_id id, std::string_view client_msg_no) {
  nlohmann::ordered_json x;
  x["status"] = 200;
  x["data"]["message_id"] = id;
  x["data"]["client_msg_no"] = client_msg_no;
  return json_text(x);
}

std::string failed_json(const std::vector<failed_receiver>& failed) {
  nlohmann::ordered_json x;
  x["fail_uids"] = nlohmann::ordered_json::array();
  x["reason"] = nlohmann::ordered_json::array();
  for (const auto& one : failed) {
    x["fail_uids"].push_back(one.uid);
    x["reason"].push_back(one.reason);
  }
  return json_text(x);
}

std::string members_json(const std::vector<list_member>& members) {
  auto x = nlohmann::ordered_json::array();
  for (const auto& one : members) {
    nlohmann::ordered_json member;
    member["id"] = hash_of_user(one.uid); // rows have no number of their own
    member["uid"] = one.uid;
    member["created_at"] = time_text(one.since);
    member["updated_at"] = member["created_at"];
    x.push_back(std::move(member));
  }
  return json_text(x);
}

std::string online_json(const std::vector<online_device>& devices) {
  auto x = nlohmann::ordered_json::array();
  for (const auto& device : devices) {
    nlohmann::ordered_json element;
    element["uid"] = device.uid;
    element["device_flag"] = device.device_flag;
    element["online"] = 1;
    x.push_back(std::move(element));
  }
  return json_text(x);
}

std::string max_seq_json(message_seq seq) {
  return R"({"message_seq":)" + std::to_string(seq) + "}";
}

} // namespace jindou::actors::http
