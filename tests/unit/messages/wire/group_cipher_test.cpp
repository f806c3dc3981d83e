#include "messages/wire/group_cipher.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

namespace jindou::wire {

namespace {

/// On a processor that cannot run the cipher, there is nothing to compare.
class group_cipher_test : public testing::Test {
protected:
  void SetUp() override {
#ifdef __x86_64__
    ASSERT_EQ(aut != nullptr,
              __builtin_cpu_supports("aes") && __builtin_cpu_supports("avx2"));
#endif
  }

  std::string random_text(std::size_t size) {
    std::string res(size, ' ');
    for (auto& x : res)
      x = static_cast<char>(random());
    return res;
  }

  void begin(std::size_t receivers) {
    keys.resize(receivers);
    std::vector<const session_keys*> all;
    for (auto& x : keys) {
      random_text(16).copy(x.key.data(), 16);
      random_text(16).copy(x.iv.data(), 16);
      all.push_back(&x);
    }
    aut->begin(all);
  }

  /// Adds a message of each size, and then compares all results with OpenSSL.
  void check(const std::vector<std::size_t>& sizes) {
    const auto number = random_text(random() % 70);
    const auto bytes = random_text(std::ranges::max(sizes) + sizes.size());
    std::vector<recv_frame> frames;
    for (auto size : sizes) {
      auto& f = frames.emplace_back();
      f.message_id = static_cast<std::int64_t>(random() >> (random() % 64));
      f.client_msg_no = number;
      f.channel_id = "group";
      f.payload = std::string_view{bytes}.substr(frames.size(), size);
      aut->add(f);
    }
    for (std::size_t i = 0; i < frames.size(); ++i)
      for (std::size_t k = 0; k < keys.size(); ++k)
        compare(frames[i], keys[k], aut->result(i, k));
  }

  void compare(recv_frame f, const session_keys& with,
               group_cipher::sealed found) {
    SCOPED_TRACE(f.payload.size());
    byte_vector payload;
    portable.use(with);
    portable.encrypt(as_bytes(f.payload), payload);
    f.payload = as_text(payload);
    const auto key = portable.sign(f);
    ASSERT_EQ(found.payload, f.payload);
    ASSERT_EQ(found.msg_key, std::string_view(key.data(), key.size()));
  }

  std::unique_ptr<group_cipher> aut = group_cipher::make();
  cipher portable;
  std::vector<session_keys> keys;
  std::mt19937_64 random{104};
};

TEST_F(group_cipher_test, equals_openssl_for_each_size_and_receiver_count) {
  for (std::size_t size = 0; aut && size < 600 && !HasFailure(); ++size) {
    begin(1 + (size % group_cipher::receivers_max));
    check({size});
  }
}

TEST_F(group_cipher_test, keeps_the_results_of_earlier_messages) {
  for (int i = 0; aut && i < 100 && !HasFailure(); ++i) {
    begin(1 + (random() % group_cipher::receivers_max));
    std::vector<std::size_t> sizes(1 + (random() % 6));
    for (auto& x : sizes)
      x = random() % (std::size_t{1} << (random() % 15));
    check(sizes);
  }
}

} // namespace

} // namespace jindou::wire
