#include "actors/chat/users/api/export_json.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace jindou::actors::http {

namespace {

struct exported_draft {
  std::string uid;
  channel_key channel;
  std::string text;
  std::uint64_t seq = 0;
  std::uint64_t updated = 0;

  static constexpr keyed::declaration declared{
    .id = keyed::feature_table(0),
    .name = "draft",
    .key_columns = 3,
    .owned_by = keyed::owner::user,
    .level = 3,
    .goes_at = keyed::message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    using keyed::content;
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"text", content::user_text}, x.text);
    f({"seq"}, x.seq);
    f({"updated_at", content::change_time}, x.updated);
  }
};

} // namespace

TEST(export_json_test, shows_each_column_of_a_feature_table) {
  const exported_draft row{"ann", {2, "g1"}, "a \"b\"", 7, 1'000};
  export_page page;
  page.records.emplace_back(exported_feature_row{
    &keyed::description_of<exported_draft>, keyed::values_of(row)});
  EXPECT_EQ(export_lines("ann", page),
            R"({"type":"draft","uid":"ann","channel_id":"g1","channel_type":2,)"
            R"("text":"a \"b\"","seq":7,)"
            R"("updated_at":"1970-01-01T00:00:01.000Z"})"
            "\n{\"type\":\"end\"}\n");
}

} // namespace jindou::actors::http
