#include "apps/node/commands/check_bucket.hpp"

#include "actors/chat/files/api/bucket_check.hpp"
#include "apps/node/wiring/files/bucket_client.hpp"
#include "configs/src/command_line.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/system/crypto.hpp"
#include "messages/text/visible_text.hpp"

#include <array>
#include <chrono>
#include <cstdio>

namespace jindou::app {

namespace {

using actors::http::bucket_finding;

actors::http::bucket_response send_probe(const actors::http::bucket_probe& x) {
  return send_to_bucket(x, std::chrono::seconds{15});
}

const char* label_of(bucket_finding::grade x) {
  if (x == bucket_finding::grade::ok)
    return "ok";
  return x == bucket_finding::grade::warning ? "warning" : "WRONG";
}

} // namespace

int check_bucket(const configs::options& chosen) {
  if (chosen.files.bucket_url.empty())
    return configs::finish(
      {configs::exit_config,
       "jindou-node: --check-bucket needs the option files.bucket-url\n"});
  const auto random = random_bytes(file_key_part_bytes);
  const auto now = std::chrono::duration_cast<std::chrono::milliseconds>(
    std::chrono::system_clock::now().time_since_epoch());
  auto code = configs::exit_ok;
  for (const auto& x : actors::http::check_bucket(
         chosen, now.count(), as_bytes(random), send_probe)) {
    std::printf("%-8s%s\n", label_of(x.is), visible(x.text).c_str());
    if (x.is == bucket_finding::grade::wrong)
      code = configs::exit_failed;
  }
  return code;
}

} // namespace jindou::app
