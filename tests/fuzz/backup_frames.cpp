#include "storage/backup/log/log_format.hpp"
#include "storage/backup/restore/later_changes.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/support/entry_maker.hpp"

#include <zstd.h>

// The frames of the backup log: as compressed bodies, and as their content.

namespace jindou::fuzz {

namespace backup_frames_target {
namespace {

using namespace storage::backup_log;

byte_vector body_of(const byte_vector& frame) {
  return {frame.begin() + frame_head_bytes, frame.end()};
}

byte_vector compressed(byte_span content) {
  byte_vector res(ZSTD_compressBound(content.size()));
  res.resize(
    ZSTD_compress(res.data(), res.size(), content.data(), content.size(), 1));
  return res;
}

byte_vector content_of(const byte_vector& body) {
  byte_vector res(ZSTD_getFrameContentSize(body.data(), body.size()));
  ZSTD_decompress(res.data(), res.size(), body.data(), body.size());
  return res;
}

void run(byte_span input) {
  const auto [which, rest] = choose(input, 2);
  const auto body
    = which == 0 ? byte_vector{rest.begin(), rest.end()} : compressed(rest);
  if (const auto x = decode_header(body))
    require(*decode_header(body_of(frame_of(*x))) == *x);
  const auto x = decode_batch(body);
  if (!x)
    return;
  const auto frame = frame_of(*x);
  const auto again = decode_batch(body_of(frame));
  require(again && frame_of(*again) == frame);
  later_changes later;
  for (const auto& one : x->runs) {
    require(one.time_ms <= x->time_ms);
    for (const auto& rec : one.records)
      later.add(rec.span(), one.time_ms);
  }
  group_indexes last{1, 1};
  static_cast<void>(advance(last, *x));
}

inputs seeds() {
  test::entry_maker make;
  const std::string part(32, 'a');
  const batch some{
    1'000,
    {{1, 2, 900, {shared_bytes{make(command::group_erase{{2, "g"}})}}}},
    {{1, 2, 3}},
    {{part + '/' + part + '/' + part, 4, 5}},
    batch_end::stop};
  inputs res;
  for (const auto& frame :
       {frame_of(some), frame_of(batch{}),
        frame_of(segment_header{"00000000000000aa", 1, "uuid", 2, {1, 1}})}) {
    res.push_back(chosen(0, body_of(frame)));
    res.push_back(chosen(1, content_of(body_of(frame))));
  }
  return res;
}

} // namespace
} // namespace backup_frames_target

const target backup_frames{"backup_frames", backup_frames_target::run,
                           backup_frames_target::seeds};

} // namespace jindou::fuzz
