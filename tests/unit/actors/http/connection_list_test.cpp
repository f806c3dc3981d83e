#include "actors/http/api/node/connection_list.hpp"
#include "actors/inspection/port/envelope.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {
namespace {

/// Returns a report with the users "0" to "7". Counter number n of user n is
/// the highest of its kind.
std::string report_with_maxima() {
  std::string rows;
  for (int user = 0; user < 8; ++user) {
    rows += std::string{user == 0 ? "" : ","} + R"({"uid":")"
            + std::to_string(user) + R"(","numbers":[)"
            + std::to_string(connection_id_of(2, 1, user)) + ",0,0,5,0,0,0";
    for (int n = 0; n < 8; ++n)
      rows += n == user ? ",9" : ",1";
    rows += "]}";
  }
  return R"({"connection_report":1,"total":20,"connections":[)" + rows + "]}";
}

TEST(connection_list_test, sorts_the_rows_of_a_member_by_each_counter) {
  const std::pair<std::string, std::string> keys[]{
    {"inMsg", "in_msgs"},         {"inMsgBytes", "in_msg_bytes"},
    {"inPacket", "in_packets"},   {"inPacketBytes", "in_packet_bytes"},
    {"outMsg", "out_msgs"},       {"outMsgBytes", "out_msg_bytes"},
    {"outPacket", "out_packets"}, {"outPacketBytes", "out_packet_bytes"}};
  int user = 0;
  for (const auto& [key, field] : keys) {
    for (const auto* rest : {"Desc&limit=1", "&offset=7"}) {
      const auto by = parse_connections("sort=" + key + rest, "limit");
      connection_list member{by};
      ASSERT_TRUE(member.add_report(report_with_maxima()));
      connection_list all{by};
      ASSERT_TRUE(all.add_report(member.report()));
      EXPECT_EQ(all.total(), 20U);
      const auto text = R"({"rows":)" + all.page_json(0, 1) + "}";
      json_fields page{text};
      auto rows = page.objects("rows");
      ASSERT_EQ(rows.size(), 1U);
      EXPECT_EQ(rows[0].name("uid"), std::to_string(user)) << key << rest;
      EXPECT_EQ(rows[0].number(field, 0, 9), 9) << field;
    }
    ++user;
  }
}

TEST(connection_list_test, ignores_a_response_that_is_no_report) {
  const auto by = parse_connections("", "limit");
  connection_list all{by};
  for (const auto& text : {std::string{}, inspection::encode_failure("unknown"),
                           report_with_maxima().substr(0, 200)})
    EXPECT_FALSE(all.add_report(text));
  EXPECT_EQ(all.page_json(0, 1), "[]");
}

} // namespace
} // namespace jindou::actors::http
